using System.Diagnostics.CodeAnalysis;
using Custodian.Hsm.Pkcs11.Examination;

namespace Custodian.Hsm.Kms;

/// <summary>A node's keys in AWS KMS. The node finds them by their aliases, so it needs no file.</summary>
[SuppressMessage("Design", "CA1001", Justification = "A connection to KMS holds nothing that must be released.")]
internal sealed class KmsDriver(KmsOptions options) : IHsmDriver
{
    private readonly KmsConnection connection = new(options);

    public IHsmConnection Open()
    {
        _ = options.AreKeysNew ? Persist(TrySealKey) : Run(TrySealKey);
        connection.NoteOpened();
        return connection;

        KmsKey TrySealKey(KmsRequests requests) => requests.Try(connection.Refresh(requests, options.Authorised).Tried(KeyPurpose.Seal));
    }

    public IReadOnlyList<string> FindLabels() => Run(requests => requests.List().ConvertAll(key => key.Label));

    public KeyInventory ReadKeys() => Find().Inventory;

    public IReadOnlyList<TokenKeyDescription> CreateKeys() =>
        FindLabels() is { Count: > 0 } present
            ? throw new TokenKeysExistException(present)
            : Make(TokenKeyNames.First, KeyPurpose.Seal, KeyPurpose.Audit);

    public TokenKeyDescription Rotate(KeyPurpose purpose, uint above)
    {
        var found = Find();
        var taken = found.All.Where(key => key.Purpose == purpose).Select(key => key.Version).ToHashSet();
        return Make(TokenKeys.NextVersion(options, purpose, above, found.Inventory.Fit, taken), purpose)[0];
    }

    public void Retire(TokenKey key)
    {
        var found = Find();
        TokenKeys.RequireSuccessor(options, key, found.Inventory.Fit);
        Run(requests => requests.Retire(found.Of(key.Purpose, key.Version)));
    }

    public ModuleExamination Examine()
    {
        const string cost = "AWS, and whoever reads the memory of the HSM's process, sees the keys of the records that are evaluated";
        KmsKeySet found = new([], null, []);
        List<ExaminedPart> parts = [Check("credentials, and a connection to KMS", requests => found = connection.Refresh(requests, null))];
        parts.AddRange(found.All.Select(StateOf));
        if (found.All.Count > 0)
        {
            parts.Add(Check("sealing and opening", requests => requests.Try(found.Tried(KeyPurpose.Seal))));
            parts.Add(Check("signing", requests => requests.Try(found.Tried(KeyPurpose.Audit))));
        }
        else if (parts[0].Fitness == Fitness.Good)
        {
            parts.Add(
                new(
                    "the node's keys",
                    "none yet",
                    Fitness.Good,
                    "for a new node, 'custodian init' makes them; only then can all rights be tried"
                )
            );
        }
        parts.Add(new(EvaluationModeCheck.Needed, "in memory, because KMS only seals them", Fitness.Weaker, cost));
        return new(connection.Token, parts, Speed: null) { Modes = [EvaluationMode.Memory] };

        static ExaminedPart StateOf(KmsKey key) =>
            new(key.Label, key.Obstacle ?? $"enabled: {key.Arn}", key.Obstacle is null ? Fitness.Good : Fitness.Weaker, "");
    }

    private ExaminedPart Check(string needed, Func<KmsRequests, object> trial)
    {
        try
        {
            Run(trial);
            return new(needed, "works", Fitness.Good, "");
        }
        catch (HsmException e)
        {
            return new(needed, e.Message.TrimEnd('.'), Fitness.Unfit, "a node cannot serve");
        }
    }

    private KmsKeySet Find() => Run(requests => connection.Refresh(requests, null));

    /// <summary>
    /// Makes keys, and tries them. Only then do they get their aliases. A crash before that leaves keys that no node finds or needs; they
    /// have the node's tag. A crash between two aliases leaves a part of the keys, which the next init names.
    /// </summary>
    private List<TokenKeyDescription> Make(uint version, params KeyPurpose[] purposes)
    {
        List<KmsKey> made = [];
        try
        {
            foreach (var purpose in purposes)
            {
                made.Add(Run(requests => requests.Create(purpose, version)));
                made[^1] = Persist(requests => requests.Try(RequireFit(requests.Describe(made[^1]))));
            }
            made.ForEach(key => Persist(requests => Publish(requests, key)));
        }
        catch (HsmException e) when (made.Count > 0)
        {
            // A key that has got its alias is found and used by a repeated command.
            var advice =
                $"The new keys are {string.Join(", ", made.Select(key => key.Id))}. Run the command again until it succeeds. "
                + "Then schedule the deletion of those that have no alias.";
            throw new HsmException(e.Class, e.ReturnValue, e.Function, $"{e.Message} {advice}", e);
        }
        return made.ConvertAll(key =>
            key.Purpose == KeyPurpose.Seal
                ? new TokenKeyDescription(key.Label, "AES-256", "encrypt and decrypt", []) { Key = key.Name }
                : new TokenKeyDescription(key.Label, "EC P-256", "sign", []) { Key = key.Name }
        );
    }

    private static KmsKey RequireFit(KmsKey key) =>
        key.Obstacle is null ? key : throw new HsmException(HsmErrorClass.Fatal, KmsFailure.Refused, "new key", $"{key.Obstacle}.");

    /// <summary>An earlier try may have made the alias, although its answer was lost.</summary>
    private static KmsKey Publish(KmsRequests requests, KmsKey key)
    {
        if (!IsListed())
        {
            requests.CreateAlias(key);
        }
        return RequireFit(IsListed() ? key : key with { Obstacle = $"KMS does not list the alias of {key.Label}" });

        bool IsListed() => requests.List().Exists(one => one.Id == key.Id);
    }

    /// <summary>
    /// KMS is eventually consistent, and a new key's tag may count for a policy only after five minutes. So if KMS refuses a step with a
    /// new key, or does not list that key, the step is tried again: each second at first, and then every ten.
    /// </summary>
    private KmsKey Persist(Func<KmsRequests, KmsKey> step)
    {
        for (var waited = 0; ; )
        {
            try
            {
                return Run(step);
            }
            catch (HsmException e) when ((e.ReturnValue == KmsFailure.Refused || e.IsOfBadKeys) && waited < 300)
            {
                var pause = waited < 10 ? 1 : 10;
                Task.Delay(TimeSpan.FromSeconds(pause), options.TimeProvider).GetAwaiter().GetResult();
                waited += pause;
            }
        }
    }

    /// <summary>A start or a command also finds credentials and connects. So it gets at least 20 s.</summary>
    private T Run<T>(Func<KmsRequests, T> act) => connection.Send(Math.Max(20_000, options.TimeLimitMs), act);
}
