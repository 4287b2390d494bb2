using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Service;

/// <summary>A device's calls for its index, and for the halves of its tabs.</summary>
internal static class IndexCalls
{
    /// <summary>Stores an index of random bytes. The vault never looks inside.</summary>
    internal static async Task<byte[]> AddIndexAsync(this Device device, byte[]? previous = null, int length = 100)
    {
        byte[] index = RandomNumberGenerator.GetBytes(length);
        await device.PutIndexAsync(index, previous);
        return index;
    }

    internal static Task PutIndexAsync(this Device device, byte[] index, byte[]? previous = null) =>
        device.SendIndexAsync(device.Person.SignUpdate(index, previous), index);

    internal static string SignUpdate(this Person person, byte[] index, byte[]? previous = null) =>
        new IndexUpdate(person.Account, ObjectHash.Of(index), previous is null ? null : ObjectHash.Of(previous)).Sign(person.Signing);

    internal static async Task SendIndexAsync(this Device device, string update, byte[] index) =>
        await device.Client.PutIndexAsync(
            new PutIndexRequest
            {
                VaultId = Person.Vault.Value,
                Update = update,
                Index = ByteString.CopyFrom(index),
            }
        );

    internal static async Task<GetIndexResponse> GetIndexAsync(this Device device, byte[] known) =>
        await device.Client.GetIndexAsync(new GetIndexRequest { VaultId = Person.Vault.Value, Known = ByteString.CopyFrom(known) });

    internal static async Task<byte[]> ReadIndexAsync(this Device device) => (await device.GetIndexAsync([])).Index.ToByteArray();

    /// <summary>Stores a random half.</summary>
    internal static async Task<(byte[] Name, byte[] Half)> AddHalfAsync(this Device device, uint keepMs = 900_000)
    {
        byte[] name = RandomNumberGenerator.GetBytes(32);
        return (name, await device.KeepHalfAsync(name, keepMs, RandomNumberGenerator.GetBytes(32)));
    }

    internal static async Task<byte[]> KeepHalfAsync(this Device device, byte[] name, uint keepMs = 900_000, byte[]? half = null)
    {
        var request = new KeepHalfRequest
        {
            VaultId = Person.Vault.Value,
            Name = ByteString.CopyFrom(name),
            Half = ByteString.CopyFrom(half ?? []),
            KeepMs = keepMs,
        };
        return (await device.Client.KeepHalfAsync(request)).Half.ToByteArray();
    }
}
