using System.Collections.Concurrent;
using System.Globalization;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Requests;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault list</c>.</summary>
internal static class VaultListCommand
{
    private const string Details = """
        On a screen, it shows the text of each fact. It also shows interrupted uploads.

        With --json, it also shows ids and what has ended. The result has items, folders, trash, shares, shared_with_me, old_versions,
        waiting, and the quota in bytes. An item in a folder has folder, and one in the trash has trashed.
        """;

    /// <summary>Each fact that is shown costs a call. Further ones are listed like files.</summary>
    private const int MostFacts = 50;

    private const int FactsAtOnce = 16;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> versions = new("--versions") { Description = "show old versions too, and how much room is used" };
        Option<bool> trash = new("--trash") { Description = "show what is in the trash" };
        DocumentedCommand command = new("list", "what is in your vault, who may read it, and what others share with you", Details)
        {
            versions,
            trash,
        };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            IReadOnlyList<VaultItem> items = call.List();
            IReadOnlyList<VaultItem> trashed = call.Folders.ListTrash();
            bool showsTrash = call.Parsed.GetValue(trash);
            IReadOnlyList<SharedItem> received = await ContactAdvice.ReadSharedAsync(call, cancellation);
            var names = items.Concat(trashed).ToDictionary(item => item.Id, item => item.Card.Name);
            IReadOnlyList<VaultItem> old = call.Client.ListOldVersions();
            ListedUpload[] waiting = WaitingUploads.Of(call);
            bool showsOld = call.Parsed.GetValue(versions);
            Dictionary<AttributeId, string?> facts = await ReadFactsAsync(call, showsTrash ? [] : items, cancellation);
            call.Reporter.Result(
                new JsonObject
                {
                    ["items"] = VaultReport.List(items, VaultReport.ToJson),
                    ["folders"] = new JsonArray([.. call.Folders.ListFolders().Select(path => (JsonNode)path)]),
                    ["trash"] = VaultReport.List(trashed, VaultReport.ToJson),
                    ["shares"] = VaultReport.List(call.Client.Shares, s => VaultReport.ToJson(s, names.GetValueOrDefault(s.Attribute))),
                    ["shared_with_me"] = VaultReport.List(received, VaultReport.ToJson),
                    ["old_versions"] = VaultReport.List(old, VaultReport.ToJson),
                    ["waiting"] = VaultReport.List(waiting, WaitingUploads.ToJson),
                    ["quota"] = OldVersions.ToJson(call.Client.Quota),
                },
                showsTrash
                    ? TrashText(trashed)
                    : Text(call, items, facts, showsOld ? old : [], received)
                        + (
                            trashed.Count == 0
                                ? ""
                                : $"the trash has {Wording.Count(trashed.Count, "item")}; custody vault list --trash shows it\n"
                        )
                        + WaitingUploads.Text(waiting)
                        + OldVersions.Summary(call.Client.Quota, old, showsOld)
            );
        });
        return command;
    }

    /// <summary>Only for a screen: a list in a file or a log holds no personal data but names.</summary>
    private static async Task<Dictionary<AttributeId, string?>> ReadFactsAsync(
        VaultCommandContext call,
        IReadOnlyList<VaultItem> items,
        CancellationToken cancellation
    )
    {
        ConcurrentDictionary<AttributeId, string?> facts = [];
        await Parallel.ForEachAsync(
            call.Reporter.Json || call.Environment.IsOutputRedirected ? [] : items.Where(Fact.Is).Take(MostFacts),
            new ParallelOptions { MaxDegreeOfParallelism = FactsAtOnce, CancellationToken = cancellation },
            async (fact, ending) => facts[fact.Id] = await Fact.PreviewAsync(call.Client, fact, ending)
        );
        return new(facts);
    }

    private static string TrashText(IReadOnlyList<VaultItem> trashed)
    {
        int width = trashed.Select(item => PathOf(item).Length).DefaultIfEmpty().Max();
        return trashed.Count == 0
            ? "the trash is empty\n"
            : string.Concat(
                trashed.Select(item =>
                    $"{PathOf(item).PadRight(width)}  {VaultWording.Size(item.Size), 9}  since {Wording.Time(item.Trashed!.Value)}\n"
                )
            ) + "custody vault trash --undo NAME takes an item out, and custody vault trash --empty deletes all for good\n";
    }

    /// <summary>The lines of the folders that no other line shows.</summary>
    private static string EmptyFolders(IReadOnlyList<string> folders, IReadOnlyList<VaultItem> items)
    {
        IEnumerable<string> used = items
            .Select(item => item.Folder)
            .Concat(folders.Select(path => path[..Math.Max(0, path.LastIndexOf('/'))]));
        return string.Concat(folders.Except(used).Select(path => $"{Wording.Line(path)}/  (empty)\n"));
    }

    private static string PathOf(VaultItem item) => Wording.Line(ItemNames.PathOf(item));

    private static string ShareLines(string reader, VaultShare share, VaultItem newest)
    {
        string what = share.Version == newest.Version ? "it" : $"version {share.Version}, not the newest,";
        string access = share.IsPaused ? $"paused: once you confirm it, {reader} can read" : $"{reader} can read";
        string asked = share.Question is { } question
            ? $"    {question.Domain} asked for: {RequestKinds.NameOf(question.Kind)} (request {VaultWording.Words(question.Reference)})\n"
            : "";
        return $"  {access} {what} until {VaultWording.LastDay(share.Until)}{VaultWording.Hybrid(share.IsHybrid)}\n{asked}";
    }

    private static string Text(
        VaultCommandContext call,
        IReadOnlyList<VaultItem> items,
        Dictionary<AttributeId, string?> facts,
        IReadOnlyList<VaultItem> old,
        IReadOnlyList<SharedItem> received
    )
    {
        StringBuilder text = new(items.Count == 0 ? "your vault is empty; custody vault put FILE stores something\n" : "");
        ContactNames contacts = call.ReadContacts();
        ILookup<AttributeId, VaultShare> shares = VaultWithdrawCommand.Open(call).ToLookup(share => share.Attribute);
        ILookup<AttributeId, VaultItem> versions = old.ToLookup(version => version.Id);
        int width = items.Select(item => PathOf(item).Length).DefaultIfEmpty().Max();
        foreach (VaultItem item in items)
        {
            string name = PathOf(item).PadRight(width);
            string about = facts.GetValueOrDefault(item.Id) ?? $"{VaultWording.Size(item.Size), 9}  {Wording.Time(item.Changed)}";
            text.Append(CultureInfo.InvariantCulture, $"{name}  {about}\n");
            text.Append(OldVersions.Lines(item, versions[item.Id]));
            text.AppendJoin("", shares[item.Id].Select(share => ShareLines(contacts.Of(share.Reader), share, item)));
            text.AppendJoin(
                "",
                OutdatedShares.Among(shares[item.Id], item).Select(share => $"    {OutdatedShares.Advice(call, contacts, share, item)}\n")
            );
        }

        text.Append(EmptyFolders(call.Folders.ListFolders(), items));
        DateTimeOffset now = call.Client.Now;
        foreach (SharedItem item in received.Where(item => !item.IsWithdrawn && item.Until > now))
        {
            string owner = contacts.Of(item.Owner);
            string until = VaultWording.LastDay(item.Until) + VaultWording.Hybrid(item.IsHybrid);
            string purpose = VaultWording.Words(item.Consent.Purpose);
            text.Append(CultureInfo.InvariantCulture, $"{owner} shares something with you until {until}: {purpose}\n");
        }

        return text.ToString();
    }
}
