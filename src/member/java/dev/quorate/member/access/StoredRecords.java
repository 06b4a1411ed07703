package dev.quorate.member.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.ZKDatabase;

/**
 * Looks up the access records in a server's data. No record is cached, so an election or a sync
 * needs no handling. The operator's class AccessRecords defines the format.
 */
public final class StoredRecords {
  static final String TOP = "Top";
  static final String EVERYTHING = "Everything";
  private static final String OPEN = "Open";

  private static final String PARENT = "/zookeeper/quorate";
  private static final String ACCESS = PARENT + "/access";
  private static final String SUBTREES = ACCESS + "/subtrees";
  private static final String REVOKED = ACCESS + "/revoked";
  private static final int FINGERPRINT_BYTES = 12;
  private static final int MAX_LOGINS = 32;

  /** The operator issues no longer login, so it revokes none. */
  private static final int MAX_LOGIN_LENGTH = 512;

  private static final List<ACL> READ_ONLY =
      Collections.singletonList(new ACL(Perms.READ, new Id("world", "anyone")));

  /** Saves a hash for each request. It is emptied when full, because clients choose the keys. */
  private static final Map<Id, String> RECORD_PATHS = new ConcurrentHashMap<>();

  private static final int MAX_RECORD_PATHS = 2048;

  private StoredRecords() {}

  /** Returns whether there are records that only the superuser can have written. */
  public static boolean exist(ZKDatabase database) {
    return database.getNode(ACCESS) != null && isParentTrusted(database);
  }

  /** Any client may have created the parent. This is the check of the operator's OperatorZnodes. */
  private static boolean isParentTrusted(ZKDatabase database) {
    DataNode parent = database.getNode(PARENT);
    if (parent == null) {
      return false;
    }
    // The stat is read last, so that it shows every change of the ACL that was read.
    boolean isReadOnly = READ_ONLY.equals(aclOf(database, parent));
    Stat stat = new Stat();
    parent.copyStat(stat);
    return isReadOnly && stat.getAversion() == 0 && stat.getEphemeralOwner() == 0;
  }

  /**
   * Returns null if another thread has just deleted the znode, and with it the ACL. ZooKeeper's
   * exception must not escape, because a leader would then not roll back a half-prepared multi.
   */
  static List<ACL> aclOf(ZKDatabase database, DataNode znode) {
    try {
      return database.aclForNode(znode);
    } catch (RuntimeException e) {
      return null;
    }
  }

  /**
   * Returns whether one of a connection's logins is revoked, or there are too many to check. A
   * client chooses their number and length, and one thread checks all writes.
   */
  static boolean mayHaveRevoked(ZKDatabase database, List<Id> logins) {
    if (database.getNode(REVOKED) == null) {
      return false;
    }
    if (logins.size() > MAX_LOGINS) {
      return true;
    }
    for (Id login : logins) {
      if (isRevoked(database, login)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isRevoked(ZKDatabase database, Id login) {
    // Every connection has its address as an identity, which is not worth a hash.
    if (login.getScheme().equals("ip") || login.getId().length() > MAX_LOGIN_LENGTH) {
      return false;
    }
    return database.getNode(recordPath(login)) != null;
  }

  private static String recordPath(Id login) {
    String path = RECORD_PATHS.get(login);
    if (path == null) {
      String name = fingerprint(login);
      path = REVOKED + "/" + name.charAt(0) + "/" + name;
      if (RECORD_PATHS.size() >= MAX_RECORD_PATHS) {
        RECORD_PATHS.clear();
      }
      RECORD_PATHS.put(new Id(login.getScheme(), login.getId()), path);
    }
    return path;
  }

  private static String fingerprint(Id login) {
    try {
      byte[] text = (":" + login.getScheme() + ":" + login.getId()).getBytes(UTF_8);
      byte[] hash = MessageDigest.getInstance("SHA-1").digest(text);
      return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(hash, FINGERPRINT_BYTES));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime has no SHA-1", e);
    }
  }

  /** Returns the data of the record for exactly this path, or an empty string. */
  static String ruleOf(ZKDatabase database, String path) {
    return textOf(database.getNode(SUBTREES + path));
  }

  /**
   * Returns the path of the nearest rule at or above a znode if that rule is {@link #EVERYTHING},
   * and otherwise null. The search ends where the records end, however deep the path is.
   */
  static String findGate(ZKDatabase database, String path) {
    String gate = null;
    int end = 0;
    while (end < path.length()) {
      int slash = path.indexOf('/', end + 1);
      end = slash < 0 ? path.length() : slash;
      String prefix = path.substring(0, end);
      DataNode record = database.getNode(SUBTREES + prefix);
      if (record == null) {
        break;
      }
      String rule = textOf(record);
      if (rule.equals(EVERYTHING)) {
        gate = prefix;
      } else if (rule.equals(TOP) || rule.equals(OPEN)) {
        gate = null;
      }
    }
    return gate;
  }

  private static String textOf(DataNode record) {
    byte[] data = record == null ? null : record.getData();
    return data == null ? "" : new String(data, UTF_8);
  }
}
