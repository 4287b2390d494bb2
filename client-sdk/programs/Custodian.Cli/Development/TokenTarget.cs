namespace Custodian.Cli.Development;

/// <summary>A server that takes tokens: a node, or a vault, whose names have the same form.</summary>
/// <param name="Id">Its name, the audience of its tokens.</param>
/// <param name="Scope">The scope that it asks for.</param>
internal readonly record struct TokenTarget(NodeId Id, string Scope);
