namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Starts this test assembly as the HSM's process.</summary>
internal static class TestHosts
{
    /// <summary>The settings for a program's processes. The deadlines are so long that a busy machine does not reach them.</summary>
    /// <param name="deadline">Another deadline for calls. Only for a clock that the test moves.</param>
    internal static IsolationOptions Isolation(
        HostProgram program,
        Action<IsolationEvent>? observer = null,
        long recycleAfter = 0,
        TimeSpan? deadline = null,
        long memoryLimit = 1L << 30
    ) =>
        new()
        {
            Program = program,
            Deadline = deadline ?? Patience.Limit,
            StartDeadline = Patience.Limit,
            MemoryLimit = memoryLimit,
            RecycleAfter = recycleAfter,
            Observer = observer ?? (_ => { }),
        };

    internal static HostProgram Sound(SoftHsmToken token) => Host(token, "hsm-host");

    internal static HostProgram Faulty(SoftHsmToken token, HostFaultKind fault) =>
        Host(token, "faulty-host", fault.ToString(), FaultyMarkerOf(token));

    /// <summary>The number of frames that a <see cref="HostFaultKind.Counted"/> host has written.</summary>
    internal static int FramesOf(SoftHsmToken token) =>
        int.Parse(File.ReadAllText(FaultyMarkerOf(token) + FaultyHost.Count), System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>The first host has a module that fails on the test's orders. Later hosts are sound.</summary>
    internal static HostProgram Ordered(SoftHsmToken token) =>
        Host(token, "ordered-host", OrdersOf(token), Path.Combine(token.SoftHsm.Tokens, "..", "ordered-host-ran"));

    /// <summary>The file in which that host finds its next order.</summary>
    internal static string OrdersOf(SoftHsmToken token) => Path.GetFullPath(Path.Combine(token.SoftHsm.Tokens, "..", "order"));

    /// <summary>A host whose second to fourth process cannot log in.</summary>
    internal static HostProgram Lockout(SoftHsmToken token) => Host(token, "lockout-host", LockoutMarkerOf(token));

    /// <summary>How many logins of such a host failed.</summary>
    internal static long LoginsOf(SoftHsmToken token) => new FileInfo(LockoutMarkerOf(token)).Length;

    private static string LockoutMarkerOf(SoftHsmToken token) => Path.Combine(token.SoftHsm.Tokens, "..", "lockout-host-ran");

    private static string FaultyMarkerOf(SoftHsmToken token) => Path.Combine(token.SoftHsm.Tokens, "..", "faulty-host-ran");

    /// <summary>
    /// The tests set the module's configuration only in the native environment. A child process does not inherit that, so it is passed
    /// here.
    /// </summary>
    private static HostProgram Host(SoftHsmToken token, params string[] arguments) =>
        new(Path.ChangeExtension(typeof(TestHosts).Assembly.Location, null), arguments)
        {
            Environment = new Dictionary<string, string?> { ["SOFTHSM2_CONF"] = token.SoftHsm.Configuration },
        };
}
