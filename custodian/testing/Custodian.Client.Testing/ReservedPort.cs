using System.Net;
using System.Net.Sockets;

namespace Custodian.Client.Testing;

/// <summary>
/// A port on loopback that the system gives to nobody else. It refuses connections while no server listens there. So a stopped server is
/// really gone, and can start again at the same address.
/// </summary>
internal sealed class ReservedPort : IDisposable
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    /// <param name="number">0 for a free port.</param>
    internal ReservedPort(int number = 0)
    {
        _socket.Bind(new IPEndPoint(IPAddress.Loopback, number));
        Number = ((IPEndPoint)_socket.LocalEndPoint!).Port;

        // Only Linux lets a server bind a port that another socket holds without listening.
        if (!OperatingSystem.IsLinux())
        {
            _socket.Dispose();
        }
    }

    internal int Number { get; }

    public void Dispose() => _socket.Dispose();
}
