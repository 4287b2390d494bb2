using static Custodian.Model.Tests.Guesses.SignedCalls;

namespace Custodian.Model.Tests.Guesses;

/// <summary>One event at a node, and the state after it.</summary>
internal readonly record struct NodeStep(string Name, NodeState Next);

/// <summary>
/// All that can happen next at one honest node. An Evaluate takes two steps, as in the node's <c>EvaluateFlow</c>. The first is the
/// transaction of the charge. The second is the HSM's answer, or the transaction of the refund. Any other steps can come between them.
/// </summary>
/// <remarks>
/// No step has to happen. So a retired node is one that gets no second record, and a gone node is one that only the thief still calls.
/// </remarks>
internal sealed class NodeSteps(Scenario scenario, GuessRules rules, SignedCalls calls)
{
    private readonly HashSet<(string Call, string Shape)> _withoutEffect = [];

    internal IEnumerable<NodeStep> From(NodeState node) =>
        [
            .. Requests(node).SelectMany(request => Charge(node, request)),
            .. node.Grants.Where(g => g.AtHsm > 0).SelectMany(grant => LeaveHsm(node, grant)),
            .. node.Open.SelectMany(grant => Confirms(node, grant)),
            .. OwnerCalls(node),
            .. BackUpOrRestore(node),
        ];

    /// <summary>A backup can be made while requests are at the HSM. For a restore, the operator stops the node.</summary>
    private IEnumerable<NodeStep> BackUpOrRestore(NodeState node)
    {
        if (node.Backup is null && node.Restores < scenario.Restores && node.Stored.Find(calls.First.Id) is not null)
        {
            yield return new("the operator makes a backup", node with { Backup = node.Stored });
        }

        if (node.Backup is { } backup && node.Grants.All(g => g.AtHsm == 0))
        {
            Account restored = GuessRules.After(backup, RestoreRule.Decide(backup));
            yield return new("the operator restores the backup", new(restored, node.Grants) { Restores = node.Restores + 1 });
        }
    }

    /// <summary>A new attempt at each record, and each earlier attempt with its own point and with a new one.</summary>
    private IEnumerable<Grant> Requests(NodeState node) =>
        node.Grants.Sum(g => g.AtHsm) == scenario.AtHsm
            ? []
            :
            [
                .. calls.OfUser.Select(record => new Grant(record, node.Unused, node.Unused)),
                .. node.Open.Select(earlier => new Grant(earlier.Record, earlier.Attempt, earlier.Point)),
                .. node.Open.Select(earlier => new Grant(earlier.Record, earlier.Attempt, node.Unused)),
            ];

    private IEnumerable<NodeStep> Charge(NodeState node, Grant request)
    {
        (Account stored, ulong? granted) = rules.Evaluate(node.Stored, request.Call);
        NodeState next = node with { Stored = stored };
        if (granted is not { } sequence)
        {
            yield return new($"Evaluate of {request} is refused", next);
        }
        else if (node.Open.FirstOrDefault(g => (g.Attempt, g.Point, g.Sequence) == (request.Attempt, request.Point, sequence)) is { } same)
        {
            yield return new($"Evaluate of {request} goes to the HSM again", next.With(same, same with { AtHsm = same.AtHsm + 1 }));
        }
        else
        {
            Grant grant = request with { Sequence = sequence, AtHsm = 1 };
            yield return new($"Evaluate of {request} goes to the HSM", next with { Grants = next.Grants.Add(grant) });
        }
    }

    private IEnumerable<NodeStep> LeaveHsm(NodeState node, Grant grant)
    {
        Grant left = grant with { AtHsm = grant.AtHsm - 1 };
        NodeState next = node.With(grant, left);
        yield return new($"the HSM fails for {grant}", next with { Stored = rules.Refund(node.Stored, grant.Call, grant.Sequence) });

        // The answer repeats an earlier one, or is lost. Or the node crashes, or cannot store the refund.
        yield return new($"nobody learns anything from {grant}", next);
        if (grant.Receiver != Receiver.Nobody)
        {
            yield break;
        }

        if (!node.Grants.Any(g => g.Point == grant.Point && g.Receiver == Receiver.Thief))
        {
            yield return new($"the thief gets the answer to {grant}", node.With(grant, left with { Receiver = Receiver.Thief }));
        }

        if (node.Grants.Count(g => g.IsOfUser) < scenario.Recoveries)
        {
            yield return new($"the user recovers with {grant}", node.With(grant, left with { Receiver = Receiver.User }));
        }
    }

    private IEnumerable<NodeStep> Confirms(NodeState node, Grant grant)
    {
        string shape = new NodeState(node.Stored, [grant with { AtHsm = 0, Receiver = Receiver.Nobody }]).Shape(calls.Records);
        if (grant.IsOfUser)
        {
            Grant confirmed = grant with { Receiver = Receiver.UserWhoConfirmed };
            yield return new($"the user's Confirm of {grant} arrives", SignedBy(Signer.User).With(grant, confirmed));
        }

        foreach (Signer forger in calls.Forgers)
        {
            yield return new($"the thief sends a Confirm of {grant}, signed by {forger}", SignedBy(forger));
        }

        NodeState SignedBy(Signer signer) => Call(node, ($"Confirm by {signer}", shape), stored => calls.Confirm(stored, grant, signer));
    }

    private IEnumerable<NodeStep> OwnerCalls(NodeState node)
    {
        string shape = new NodeState(node.Stored, []).Shape(calls.Records);
        return calls.OwnerCalls.Select(call => new NodeStep(call.Name, Call(node, (call.Name, shape), call.Apply)));
    }

    /// <summary>Signatures take long to check. So a call without effect is made only once for each shape of what the rule sees.</summary>
    private NodeState Call(NodeState node, (string Call, string Shape) input, Func<Account, Account> rule)
    {
        Account stored = _withoutEffect.Contains(input) ? node.Stored : rule(node.Stored);
        if (stored != node.Stored)
        {
            return node with { Stored = stored };
        }

        _withoutEffect.Add(input);
        return node;
    }
}
