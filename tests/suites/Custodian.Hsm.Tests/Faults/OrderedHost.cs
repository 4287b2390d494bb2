using Custodian.Hsm.Isolation.Host;
using Custodian.Hsm.Tests.Isolation;

namespace Custodian.Hsm.Tests.Faults;

/// <summary>The real host with the real module. A file tells the module when to fail or hang.</summary>
internal static class OrderedHost
{
    internal static int Run(string orders, string marker) => FirstHost.Run(marker, (input, output) =>
        {
            using var module = new InterceptedModule();
            module.FailEvery(new Orders(orders).Answer);
            return new HostLoop(input, output, Console.Error).Run();
        });

    /// <summary>Only one thread calls this at a time, because it holds the module's lock.</summary>
    private sealed class Orders(string file)
    {
        private ModuleOrder? order;
        private int left;

        internal ModuleFault? Answer(Function called)
        {
            if (ModuleOrder.Take(file) is { } next)
            {
                (order, left) = (next, next.Times);
                if (next.LosesLogin)
                {
                    ModuleCalls.Logout(SoftHsmToken.Label);
                }
            }
            if (order is not { } current || left == 0 || !current.IsFor(called))
            {
                return null;
            }
            left--;
            if (current.ReturnValue is { } answer)
            {
                return new ModuleFault(answer);
            }
            File.WriteAllText(file + ModuleOrder.Hangs, "");
            return ModuleFault.Silence;
        }
    }
}
