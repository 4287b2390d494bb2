using System.Security.Cryptography.X509Certificates;

namespace Custodian.Protocol.Sets;

/// <summary>A set as far as it could be read; null stands for what is missing or wrong, and has its mistake noted already.</summary>
internal sealed record SetDraft
{
    internal SetId? Id { get; init; }

    internal int? Threshold { get; init; }

    internal int? MinThreshold { get; init; }

    internal bool AllowSharedRegions { get; init; }

    internal bool AllowDominantOperator { get; init; }

    internal ImmutableArray<NodeDraft> Nodes { get; init; } = [];

    /// <summary>The nodes that get new records.</summary>
    internal IEnumerable<NodeDraft> Present => Nodes.Where(node => !node.Retired);

    /// <summary>The lowest threshold that a record may have.</summary>
    internal int? LowestThreshold => MinThreshold ?? Threshold;

    /// <summary>This set's entry for a node of another set; null if it lacks that name.</summary>
    internal NodeDraft? Find(NodeDraft node) => Nodes.FirstOrDefault(own => own.Id == node.Id);
}

/// <summary>A node of a <see cref="SetDraft"/>.</summary>
internal sealed record NodeDraft
{
    internal NodeId? Id { get; init; }

    internal string? Region { get; init; }

    internal string? Operator { get; init; }

    internal Uri? Address { get; init; }

    /// <summary>The address as it is compared and hashed. <see cref="Uri.AbsoluteUri"/> would keep the @ of an empty user name.</summary>
    internal string? CanonicalAddress => Address?.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped);

    internal bool Retired { get; init; }

    /// <summary>
    /// A gone node is written as a retired one with an address under <c>.invalid</c>, because released versions refuse new fields.
    /// </summary>
    internal bool IsGone =>
        Retired && Address is { IsAbsoluteUri: true } address && address.Host.EndsWith(".invalid", StringComparison.Ordinal);

    internal ImmutableArray<string> Pins { get; init; } = [];

    internal ImmutableArray<X509Certificate2> Authorities { get; init; } = [];

    /// <summary>Whether clients reach the same server through both.</summary>
    internal bool IsSameServer(NodeDraft other) => Id == other.Id && Address == other.Address && HasTrustOf(other);

    /// <summary>Whether clients accept the same certificates from both.</summary>
    internal bool HasTrustOf(NodeDraft other) =>
        Pins.ToHashSet().SetEquals(other.Pins)
        && Authorities.Select(a => a.Thumbprint).ToHashSet().SetEquals(other.Authorities.Select(a => a.Thumbprint));
}

/// <summary>One mistake in a set.</summary>
/// <param name="Field">The field, such as <c>nodes[2].address</c>; empty for the whole set.</param>
/// <param name="Problem">The rule for the field, or the fault in it.</param>
internal sealed record SetFault(string Field, string Problem)
{
    /// <summary>Both in one line.</summary>
    public override string ToString() => Field.Length == 0 ? Problem : $"{Field}: {Problem}";
}
