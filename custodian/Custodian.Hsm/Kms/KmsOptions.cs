namespace Custodian.Hsm.Kms;

/// <summary>A node's keys in AWS KMS. Credentials come from the AWS SDK, so the PIN is <see cref="HsmPin.None"/>.</summary>
internal sealed record KmsOptions : HsmOptions
{
    public override HsmKind Kind => HsmKind.AwsKms;

    /// <summary>Whether this command has just made the keys. Opening then waits until KMS lists them. Default false.</summary>
    public bool AreKeysNew { get; init; }

    public override IHsmDriver Driver => new KmsDriver(this);

    /// <summary>The AWS region, such as <c>eu-west-1</c>.</summary>
    public required string Region { get; init; }

    /// <summary>Distinguishes this node's keys from those of other nodes in the account and region.</summary>
    public required string Name { get; init; }

    /// <summary>The address of the service. Null, the default, for that of the region.</summary>
    public string? Endpoint { get; init; }

    /// <summary>How long all requests of one operation may take together, with their retries. Default 4000 ms.</summary>
    public int TimeLimitMs { get; init; } = 4000;

    /// <summary>The start of the node's aliases. An alias cannot have a dot, and a node's name cannot have an underscore.</summary>
    internal string AliasPrefix => $"alias/custodian/{Name.Replace('.', '_')}/";

    /// <summary>The alias of the key with the label <c>custodian/purpose/version</c>.</summary>
    internal string AliasOf(string label) => AliasPrefix + label["custodian/".Length..];
}
