package dev.quorate.zookeeper.session;

import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetSASLResponse;

/**
 * Tries a DIGEST-MD5 login at a server. It speaks the protocol itself, because ZooKeeper's client
 * takes its login from a JAAS configuration that is global to the JVM.
 */
public final class DigestMd5Login {
  private static final int SESSION_PASSWORD_BYTES = 16;

  private final String name;
  private final String password;

  public DigestMd5Login(String name, String password) {
    this.name = name;
    this.password = password;
  }

  /** The server's answer to a login. */
  public enum Result {
    ACCEPTED,
    REJECTED,
    NO_SASL
  }

  /** Tries the login on the plaintext port. A server with Kerberos rejects it. */
  public ParsedResponse<Result> tryAt(String host, int port, Duration timeout) {
    int millis = Math.toIntExact(timeout.toMillis());
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), millis);
      socket.setSoTimeout(millis);
      var connect = new ConnectRequest();
      connect.setTimeOut(millis);
      connect.setPasswd(new byte[SESSION_PASSWORD_BYTES]);
      exchange(socket, connect);
      var result = logIn(socket);
      if (result != Result.REJECTED) { // otherwise the server has closed the connection
        exchange(socket, new RequestHeader(1, ZooDefs.OpCode.closeSession));
      }
      return new ParsedResponse.Report<>(result);
    } catch (IOException e) {
      return AnonymousSession.unreadable("the result of a login", e.toString());
    }
  }

  private Result logIn(Socket socket) throws IOException {
    var client =
        Sasl.createSaslClient(
            new String[] {"DIGEST-MD5"}, name, "zookeeper", "zk-sasl-md5", Map.of(), this::answer);
    byte[] token = new byte[0];
    while (!client.isComplete()) {
      var reply =
          exchange(socket, new RequestHeader(1, ZooDefs.OpCode.sasl), new GetSASLRequest(token));
      var header = new ReplyHeader();
      header.deserialize(reply, "header");
      var challenge = new SetSASLResponse();
      if (header.getErr() == 0) {
        challenge.deserialize(reply, "challenge");
      }
      if (challenge.getToken() == null) {
        return header.getErr() == 0 && token.length == 0 ? Result.NO_SASL : Result.REJECTED;
      }
      try {
        token = client.evaluateChallenge(challenge.getToken());
      } catch (SaslException _) {
        return Result.REJECTED;
      }
    }
    return Result.ACCEPTED;
  }

  private void answer(Callback[] callbacks) {
    for (var callback : callbacks) {
      if (callback instanceof NameCallback question) {
        question.setName(name);
      } else if (callback instanceof PasswordCallback question) {
        question.setPassword(password.toCharArray());
      } else if (callback instanceof RealmCallback question) {
        question.setText(question.getDefaultText());
      }
    }
  }

  private static BinaryInputArchive exchange(Socket socket, Record... parts) throws IOException {
    var body = new ByteArrayOutputStream();
    for (var part : parts) {
      part.serialize(BinaryOutputArchive.getArchive(body), "request");
    }
    var out = new DataOutputStream(socket.getOutputStream());
    out.writeInt(body.size());
    body.writeTo(out);
    byte[] reply = BinaryInputArchive.getArchive(socket.getInputStream()).readBuffer("reply");
    if (reply == null) {
      throw new IOException("the server does not speak ZooKeeper's protocol");
    }
    return BinaryInputArchive.getArchive(new ByteArrayInputStream(reply));
  }
}
