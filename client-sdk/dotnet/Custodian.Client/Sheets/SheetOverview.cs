using Custodian.Client.Sheets;

namespace Custodian.Client;

/// <summary>All recovery sheets of a login, as the nodes show them.</summary>
public sealed class SheetOverview
{
    private readonly OwnerView _view;

    internal SheetOverview(OwnerView view, IReadOnlyList<SheetSummary> sheets, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        (_view, Sheets, Nodes) = (view, sheets, nodes);

    /// <summary>The sheets, by number. A deleted sheet is listed only if somebody had opened it.</summary>
    public IReadOnlyList<SheetSummary> Sheets { get; }

    /// <summary>The shortest wait that all answering nodes take for a new sheet. A day, unless the nodes are set up for trials.</summary>
    public TimeSpan ShortestWait => _view.ShortestWait;

    /// <summary>The number that a new sheet would get; null if all nine are in use.</summary>
    public int? FreeNumber => _view.FreeNumber;

    /// <summary>Nodes that gave no usable answer. They may know of a sheet or a claim that is not listed.</summary>
    public ImmutableArray<NodeId> Silent => _view.Silent;

    /// <summary>How each node fared.</summary>
    public IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; }

    /// <inheritdoc cref="OwnerView.VoidsPass"/>
    internal bool VoidsPass(SetId sheetSet, RecordId record) => _view.VoidsPass(sheetSet, record);
}
