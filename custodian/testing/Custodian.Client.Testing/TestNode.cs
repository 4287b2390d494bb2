using Custodian.Protocol.Wire;

namespace Custodian.Client.Testing;

/// <summary>One node of <see cref="TestCustodians"/>.</summary>
public sealed class TestNode
{
    private bool _lies;

    internal TestNode(ScriptedNode scripted)
    {
        Scripted = scripted;
        scripted.Store.History = new(scripted.Id);

        // An app's test replaces an interrupted enrolment at once, without the 60 s of a real node.
        scripted.Store.ProtectsPending = false;
    }

    /// <summary>The node's name.</summary>
    public NodeId Id => Scripted.Id;

    /// <summary>
    /// Whether the node answers every evaluation with a point of another key. The client must still recover the key from the other nodes,
    /// and name this one as faulty. Default false.
    /// </summary>
    public bool Lies
    {
        get => _lies;
        set
        {
            _lies = value;
            Scripted.Script.Evaluate = value ? AnswerFalsely : (_, _) => { };
        }
    }

    internal ScriptedNode Scripted { get; }

    /// <summary>Stops the node, as if its machine were gone. It keeps what it stored.</summary>
    public Task StopAsync() => Scripted.StopAsync();

    /// <summary>
    /// Starts the node again at the same address, with what it stored. A new client reaches it at once. A client that had failed to reach
    /// it tries again after 3 s.
    /// </summary>
    public Task StartAsync() => Scripted.StartAsync();

    /// <summary>As <see cref="TestCustodians.LetTimePass"/>, at this node alone.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    public void LetTimePass(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        Scripted.Store.LetTimePass(time);
    }

    internal CustodianNode Entry(int index) =>
        new()
        {
            Id = Id,
            Region = $"region-{index}",
            Operator = $"operator-{index}",
            Address = Scripted.Address,
            Pins = [TestCertificate.Pin(Scripted.Certificate)],
        };

    private static void AnswerFalsely(EvaluateRequest request, EvaluateResponse answer) =>
        answer.Evaluated = SoftwareHsm.Evaluate(SoftwareHsm.NewKey(), request.Blinded);
}
