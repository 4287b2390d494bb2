using ExampleBank;

WebApplication site;
try
{
    site = BankSite.Build(args);
}
catch (Exception wrong) when (wrong is ArgumentException or FormatException or IOException or UnauthorizedAccessException)
{
    await Console.Error.WriteLineAsync($"the bank cannot start: {wrong.Message}");
    return 2;
}

try
{
    await site.RunAsync();
    return 0;
}
catch (Exception failure)
{
    await Console.Error.WriteLineAsync($"the bank has stopped: {failure.Message}");
    return 1;
}
