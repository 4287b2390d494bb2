using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Custodian.Node.Tests.Delivery;

/// <summary>A mail server or a webhook's receiver behind TLS, which answers as the test says.</summary>
internal sealed class ScriptedPeer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly X509Certificate2 _certificate = OwnCertificate.Make("peer", TimeSpan.FromDays(1));
    private readonly bool _isMail;
    private int _connections;

    internal ScriptedPeer(bool isMail)
    {
        _isMail = isMail;
        _listener.Start();
        _ = AcceptAsync();
    }

    internal int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    internal string Pem => _certificate.ExportCertificatePem();

    internal int Connections => _connections;

    /// <summary>Whether it ends each connection before TLS.</summary>
    internal bool IsDead { get; set; }

    /// <summary>The status for a mail's recipient, or for a whole request. 0 ends the connection.</summary>
    internal Func<string, Task<int>> Status { get; set; } = _ => Task.FromResult(250);

    /// <summary>A mail server's whole answer to a command, or to the "." that ends a mail. Null for the usual answer.</summary>
    internal Func<string, string?> Answer { get; set; } = _ => null;

    /// <summary>A further header of a receiver's answers.</summary>
    internal string Header { get; set; } = "Server: scripted";

    /// <summary>The mails and requests that it has taken.</summary>
    internal ConcurrentQueue<string> Taken { get; } = [];

    public void Dispose()
    {
        _listener.Dispose();
        _certificate.Dispose();
    }

    private static async Task<string> ReadUntilAsync(StreamReader reader, string end)
    {
        var text = new StringBuilder();
        while (await reader.ReadLineAsync() is { } line && line != end)
        {
            text.Append(line).Append('\n');
        }

        return text.ToString();
    }

    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = ServeAsync(await _listener.AcceptTcpClientAsync());
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        Interlocked.Increment(ref _connections);
        client.NoDelay = true;
        await using var tls = new SslStream(client.GetStream());
        try
        {
            if (!IsDead)
            {
                await tls.AuthenticateAsServerAsync(_certificate);
                using var reader = new StreamReader(tls, Encoding.Latin1);
                Task SayAsync(string line) => tls.WriteAsync(Encoding.ASCII.GetBytes(line + "\r\n")).AsTask();
                await (_isMail ? TakeMailsAsync(reader, SayAsync) : TakeRequestsAsync(reader, SayAsync));
            }
        }
        catch (Exception gone) when (gone is IOException or AuthenticationException)
        {
            // The sender has dropped the connection.
        }
    }

    private async Task TakeMailsAsync(StreamReader reader, Func<string, Task> say)
    {
        await say("220 ready");
        while (await reader.ReadLineAsync() is { } line)
        {
            if (Answer(line) is { } answer)
            {
                await say(answer);
                continue;
            }

            int status = line.StartsWith("RCPT", StringComparison.Ordinal) ? await Status(line) : 250;
            if (status == 0)
            {
                return;
            }

            if (line == "DATA")
            {
                await say("354 go on");
                string mail = await ReadUntilAsync(reader, ".");
                if (Answer(".") is { } refusal)
                {
                    await say(refusal);
                    continue;
                }

                Taken.Enqueue(mail);
            }

            // Real servers repeat the address, too.
            await say($"{status} {line}");
        }
    }

    private async Task TakeRequestsAsync(StreamReader reader, Func<string, Task> say)
    {
        while (await ReadUntilAsync(reader, "") is { Length: > 0 } head)
        {
            char[] body = new char[int.Parse(head.Split("Content-Length: ")[1].Split('\n')[0], CultureInfo.InvariantCulture)];
            await reader.ReadBlockAsync(body);
            string request = $"{head}\n{new string(body)}";
            int status = await Status(request);
            if (status < 300)
            {
                Taken.Enqueue(request);
            }

            await say($"HTTP/1.1 {status} Said\r\nLocation: /elsewhere\r\n{Header}\r\nContent-Length: 0\r\n");
        }
    }
}
