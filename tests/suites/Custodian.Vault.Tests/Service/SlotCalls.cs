using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Tests.Service;

/// <summary>A device's calls for slots.</summary>
internal static class SlotCalls
{
    /// <summary>Signs a new slot that names the device's last Change, and stores it.</summary>
    internal static async Task<string> AddSlotAsync(this Device device)
    {
        string slot = device.Person.SignSlot(device.Last);
        await device.PutSlotAsync(slot);
        return slot;
    }

    /// <summary>The same for an owner slot.</summary>
    internal static async Task<string> AddOwnerSlotAsync(this Device device)
    {
        string slot = device.Person.SignOwnerSlot(device.Last);
        await device.PutSlotAsync(slot);
        return slot;
    }

    internal static async Task PutSlotAsync(this Device device, string slot) =>
        await device.Client.PutSlotAsync(new PutSlotRequest { VaultId = Person.Vault.Value, Slot = slot });

    internal static Task RemoveSlotAsync(this Device device, string slot) => device.SendRemovalAsync(device.Person.SignRemoval(slot));

    internal static async Task SendRemovalAsync(this Device device, string removal) =>
        await device.Client.RemoveSlotAsync(new RemoveSlotRequest { VaultId = Person.Vault.Value, Removal = removal });

    internal static async Task<GetSlotsResponse> GetSlotsAsync(this Device device) =>
        await device.Client.GetSlotsAsync(new GetSlotsRequest { VaultId = Person.Vault.Value });
}
