namespace Custodian.Hsm.Tpm;

/// <summary>Examines a TPM in the way in which a node would use it, before its keys are made or afterwards. It changes nothing.</summary>
internal static class TpmExaminer
{
    private const string Keys = "the node's keys";

    public static ModuleExamination Examine(TpmOptions options)
    {
        var parts = new List<ExaminedPart>();
        var (needed, token, speed) = ("a TPM 2.0 that answers", default(TokenDescription), default(ExaminedSpeed));
        try
        {
            token = options.Connect(TpmConnection.Describe);
            parts.Add(new(needed, $"{token.Manufacturer}, {token.Model}", Fitness.Good, ""));
            needed = Keys;
            var keys = TpmKeySet.TryRead(options.Folder);
            if (keys is null)
            {
                needed = "make and evaluate P-256 keys";
                speed = options.Connect(link => Try(link, options.TimeProvider));
                parts.Add(new(needed, "does", Fitness.Good, ""));
                parts.Add(
                    new(
                        Keys,
                        "none",
                        Fitness.Good,
                        "for a node that has served, 'custodian keys import' takes them from its clone file; "
                            + "for a new node, 'custodian init --tpm' makes them"
                    )
                );
            }
            else
            {
                speed = ExamineKeys(options, keys, parts);
            }
            parts.Add(options.Connect(link => ExamineRoom(link, keys is null ? 2 : 0)));
        }
        catch (HsmException e)
        {
            parts.Add(new(e.Class == HsmErrorClass.Pin ? "a PIN that the TPM takes" : needed, e.Message.TrimEnd('.'), Fitness.Unfit, ""));
        }
        return new(token, parts, speed) { Modes = [EvaluationMode.Hsm] };
    }

    /// <summary>Evaluates a throw-away key under a throw-away parent.</summary>
    private static ExaminedSpeed Try(TpmLink link, TimeProvider time)
    {
        using var parent = link.CreatePrimary();
        link.StartSession(parent.Key);
        var key = link.Create(parent.Key, TpmAreas.RecordKey(TpmAreas.OwnParent));
        return Measure(time, () =>
        {
            using var loaded = link.Load(parent.Key, key);
            link.Multiply(loaded.Key, BasePoint.Uncompressed.Span, new byte[OperationRules.CoordinateLength]);
        });
    }

    private static ExaminedSpeed ExamineKeys(TpmOptions options, TpmKeySet keys, List<ExaminedPart> parts)
    {
        using var connection = new TpmConnection(options with { Authorised = null });
        using var lease = connection.Lease();
        parts.Add(new(Keys, $"{string.Join(", ", connection.Keys.Fit.Select(TokenKeys.LabelOf))} pass their test", Fitness.Good, ""));
        parts.AddRange(
            connection.Keys.Unused.Select(key => new ExaminedPart(key.Label, key.Why, Fitness.Weaker, "data under it does not open"))
        );
        const string Clone = "a clone file";
        parts.Add(
            keys.HasClone
                ? new(Clone, $"that of these keys is {CloneFile.PathOf("", keys)}", Fitness.Good, "")
                : new(Clone, "none, as was chosen at init", Fitness.Weaker, "the node's records are lost with this TPM")
        );
        parts.AddRange(
            CloneFile
                .WarnOfFilesIn(options.Folder, keys)
                .Select(warning => new ExaminedPart("no clone file here", warning, Fitness.Weaker, ""))
        );
        parts.AddRange(
            TakenGeneration
                .WarnOfUnfinishedChange(options.Folder, keys)
                .Select(warning => new ExaminedPart(Keys, warning, Fitness.Weaker, ""))
        );
        return Measure(options.TimeProvider, () => lease.Run(session =>
            {
                session.Probe();
                return true;
            }));
    }

    /// <param name="needed">How many keys must still fit in.</param>
    private static ExaminedPart ExamineRoom(TpmLink link, int needed)
    {
        const uint PersistentAvailable = 0x209;
        const string Needed = "room for persistent keys";

        // A TPM's estimate may be too low. So it never makes the TPM unfit.
        var free = link.Property(PersistentAvailable);
        return free > needed
            ? new(Needed, $"{free} more", Fitness.Good, "")
            : new(Needed, $"{free} more", Fitness.Weaker, "a node needs two, and one more for each further version of its wrap key");
    }

    private static ExaminedSpeed Measure(TimeProvider time, Action evaluate)
    {
        var (began, done) = (time.GetTimestamp(), 0);
        do
        {
            evaluate();
            done++;
        } while (time.GetElapsedTime(began) < TimeSpan.FromMilliseconds(300));
        var perSecond = done / time.GetElapsedTime(began).TotalSeconds;
        return new(perSecond, Sessions: 1, perSecond);
    }
}
