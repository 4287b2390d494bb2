using Custodian.Device;

// Usage: device create SECRET PASSPORT ADDRESS, or device unlock SECRET. One visit to an app with an account.
if (args is ["create" or "unlock", string secret, ..])
{
    Console.WriteLine(await (args[0] == "create" ? Visit.CreateAsync(secret, args[2], args[3]) : Visit.UnlockAsync(secret)));
    return;
}

// Usage: device SET_FILE TOKEN_PATTERN SOCKET. An app with the SDK that gets its commands over a Unix socket. A test can inspect its memory
// between two steps.
using var told = new Orders(args[2]);
await using var app = new App(args[0], args[1]);
while (told.Next() is { } order)
{
    told.Answer(await app.ObeyAsync(order));
}
