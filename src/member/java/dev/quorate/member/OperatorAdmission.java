package dev.quorate.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * ZooKeeper's digest provider, which also lets the operator and the CLI in where SASL is required.
 * A session that sends the superuser's password, under any name, counts as logged in. It gets no
 * permissions from this class.
 */
public final class OperatorAdmission extends DigestAuthenticationProvider {
  /** No login can have this name. */
  static final Id ADMITTED = new Id("sasl", "quorate:operator");

  private static final Path DIGEST_FILE =
      Path.of(System.getProperty("zookeeper.quorate.superDigestFile"));

  @Override
  public KeeperException.Code handleAuthentication(ServerCnxn connection, byte[] credentials) {
    var text = new String(credentials, UTF_8);
    if (isSuperuserPassword(text.substring(text.indexOf(':') + 1))) {
      connection.addAuthInfo(ADMITTED);
    }
    return super.handleAuthentication(connection, credentials);
  }

  /**
   * Reads the mounted Secret, so that the operator can still restart this member after the password
   * was replaced.
   */
  private static boolean isSuperuserPassword(String password) {
    try {
      return MessageDigest.isEqual(
          generateDigest("super:" + password).getBytes(UTF_8),
          Files.readString(DIGEST_FILE).strip().getBytes(UTF_8));
    } catch (IOException | NoSuchAlgorithmException e) {
      return false;
    }
  }
}
