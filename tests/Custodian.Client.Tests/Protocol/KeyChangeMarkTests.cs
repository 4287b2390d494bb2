using System.Text.Json;

namespace Custodian.Protocol.Tests;

public sealed class KeyChangeMarkTests
{
    [Fact]
    public void MarkedSalt_Vector_IsThatSalt()
    {
        JsonElement vector = Vectors.MarkedSalt;

        byte[] salt = KeyChangeMark.MarkedSalt(RecordId.Read(Hex("record_id")), Hex("random"), Hex("replaced_owner_private_key"));

        Assert.Equal(Hex("salt"), salt);

        byte[] Hex(string field) => Convert.FromHexString(vector.GetProperty(field).GetString()!);
    }
}
