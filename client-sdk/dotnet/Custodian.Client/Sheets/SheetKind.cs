namespace Custodian.Client;

/// <summary>Who a recovery sheet is for.</summary>
public enum SheetKind
{
    /// <summary>For the owner's own drawer. With the owner's login it opens at once, and without it after the wait.</summary>
    Drawer = 1,

    /// <summary>For somebody whom the owner trusts. It always opens after the wait.</summary>
    Trusted,
}
