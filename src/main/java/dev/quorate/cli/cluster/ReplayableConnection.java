package dev.quorate.cli.cluster;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A local client's connection that several transports can read from its first byte, one after the
 * other. A transport that closes its streams does not close the connection.
 */
final class ReplayableConnection {
  /** Far more than any client sends before it has a response. */
  private static final int REPLAY_LIMIT = 64 * 1024;

  /** How soon a blocked read notices that its transport has finished. */
  private static final int READ_TIMEOUT_MILLIS = 50;

  private final BufferedInputStream input;
  private final OutputStream output;
  private final ReentrantLock inputLock = new ReentrantLock(true);
  private volatile boolean hasResponse;

  ReplayableConnection(Socket socket) throws IOException {
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    input = new BufferedInputStream(socket.getInputStream());
    input.mark(REPLAY_LIMIT);
    output = socket.getOutputStream();
  }

  /** Lets the transport carry the connection from its first byte, and returns its error. */
  Optional<String> replayTo(Tunnel.Transport transport) throws IOException {
    inputLock.lock();
    try {
      input.reset();
    } finally {
      inputLock.unlock();
    }
    try (var fromClient = new FromClient()) {
      return transport.carry(fromClient, new ToClient());
    }
  }

  /** Returns whether the client has received anything, after which no replay is possible. */
  boolean hasResponse() {
    return hasResponse;
  }

  private final class FromClient extends InputStream {
    private volatile boolean closed;

    @Override
    public int read() throws IOException {
      var single = new byte[1];
      return read(single, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(single[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      while (true) {
        inputLock.lock();
        try {
          return closed ? -1 : input.read(bytes, offset, length);
        } catch (SocketTimeoutException _) {
          // The client is silent. The next round checks whether this stream was closed.
        } finally {
          inputLock.unlock();
        }
      }
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  private final class ToClient extends OutputStream {
    @Override
    public void write(int single) throws IOException {
      write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      hasResponse = true;
      output.write(bytes, offset, length);
    }
  }
}
