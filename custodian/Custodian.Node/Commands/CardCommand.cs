using Custodian.Server.Tls;

namespace Custodian.Node.Commands;

/// <summary><c>custodian card</c>: prints the node's <see cref="NodeCard"/>.</summary>
internal static class CardCommand
{
    internal static Command Build()
    {
        var common = new CommonOptions();
        var card = new CardOptions("node");
        (Option<string> region, Option<string> name) = (NodeCard.RegionOption(), NodeCard.OperatorOption());
        region.Required = name.Required = true;
        var noPin = new Option<bool>("--no-pin")
        {
            Description =
                "let clients trust every certificate under a root of their system; for certificates that get a new key when they are renewed",
        };
        var deployment = new Option<bool>("--deployment")
        {
            Description = "print the card for 'custody deployment make', as init does: with the keys of the log, and without a pin",
        };
        return common.Build(
            "card",
            """
            Prints this node's card, which is its entry for the set file, as JSON. It holds nothing secret. Send it to the person who makes the set file.
            Without --deployment, --ca or --no-pin, clients pin the key of the present certificate. Then keep that key when you renew the certificate,
            and name the pin in tls:pins.
            """,
            [region, name, .. card.All, noPin, deployment],
            async (parsed, configuration, cancellation) =>
            {
                if (parsed.GetValue(card.Pin) && parsed.GetValue(noPin))
                {
                    throw new OperatorException("give --pin or --no-pin, not both", ExitCode.Usage);
                }

                if (!parsed.GetValue(deployment))
                {
                    bool pins = parsed.GetValue(card.Pin) || (parsed.GetValue(card.Ca) is null && !parsed.GetValue(noPin));
                    Print(card.Read(parsed, configuration, ServerCertificate.Load(configuration.Tls), pins), keys: null);
                    return ExitCode.Done;
                }

                CardOptions.Reach reach = card.Read(parsed, configuration);
                await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
                Print(reach, await LogCommand.ReadKeysAsync(runtime, cancellation));
                return ExitCode.Done;

                void Print(CardOptions.Reach reach, string[]? keys) =>
                    NodeCard.Print(configuration, parsed.GetValue(region)!, parsed.GetValue(name)!, reach, keys);
            },
            sectionsWithFiles: ["tls"]
        );
    }
}
