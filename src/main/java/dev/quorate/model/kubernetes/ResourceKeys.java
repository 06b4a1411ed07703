package dev.quorate.model.kubernetes;

/**
 * Container names and the keys of credentials in the Kubernetes objects of an ensemble. One part of
 * the operator writes them and another part reads them back.
 */
public final class ResourceKeys {
  /**
   * The container that runs ZooKeeper. An overlay or a sidecar injector may add other containers.
   */
  public static final String SERVER_CONTAINER = "zookeeper";

  /** The environment variable with the size of the JVM heap in MiB. */
  public static final String HEAP_VARIABLE = "ZK_SERVER_HEAP";

  /**
   * The init container that reports the contents of the volumes. Pods have it until the ensemble
   * has formed.
   */
  public static final String VOLUMES_CONTAINER = "quorate-volumes";

  /** The init container that restores a backup to the volume of the first member. */
  public static final String RESTORE_CONTAINER = "quorate-restore";

  /** The container that takes a backup or archives the transaction log. */
  public static final String BACKUP_CONTAINER = "backup";

  /**
   * The health port of the pod that archives the transaction log. It returns HTTP 200 while the
   * archive is at most a few seconds behind.
   */
  public static final int LOG_ARCHIVER_PORT = 8080;

  /** The container that checks that a backup is readable before members load it. */
  public static final String RESTORE_TRIAL_CONTAINER = "restore-trial";

  /** Superuser Secret: the user name. */
  public static final String USERNAME = "username";

  /** Superuser Secret: the password that the operator authenticates with. */
  public static final String PASSWORD = "password";

  /** Superuser Secret: the password digest that the members are configured with. */
  public static final String DIGEST = "digest";

  /** The private key and certificate that all members share. */
  public static final String MEMBER_PEM = "member.pem";

  /** The private key and client certificate of the operator. */
  public static final String OPERATOR_PEM = "operator.pem";

  /**
   * The operator's key and certificate signed by the next CA. A member that accepts this
   * certificate already trusts that CA.
   */
  public static final String NEXT_OPERATOR_PEM = "next-operator.pem";

  /**
   * The private key and certificate that members present to clients, if they differ from {@link
   * #MEMBER_PEM}.
   */
  public static final String SERVER_PEM = "server.pem";

  /**
   * The server certificates that members may currently present: the current one and the previous
   * one.
   */
  public static final String RECENT_SERVER_CERTS = "servers.pem";

  /** The CAs that signed the certificates in {@link #RECENT_SERVER_CERTS}. */
  public static final String SERVER_CA = "servers-ca.pem";

  /**
   * When each CA in {@link #SERVER_CA} was published to applications. Each line has a fingerprint
   * and a time.
   */
  public static final String SERVER_CA_PUBLISH_TIMES = "servers-ca-times";

  /** The private key and client certificate for applications. */
  public static final String CLIENT_PEM = "client.pem";

  /** The member CA. Any peer with a certificate from this CA is trusted as a member. */
  public static final String MEMBERS_CA = "ca.pem";

  /**
   * The trusted CAs as a PKCS12 trust store, because Java keeps only one CA per subject name when
   * it reads PEM.
   */
  public static final String TRUST_STORE = "ca.p12";

  public static final String MEMBERS_CA_KEY = "ca.key";

  /** The client CA. Any client with a certificate from this CA may connect. */
  public static final String CLIENTS_CA = "clients-ca.pem";

  public static final String CLIENTS_CA_KEY = "clients-ca.key";

  /** This key and the next two are the standard keys of a {@code kubernetes.io/tls} Secret. */
  public static final String TLS_CERTIFICATE = "tls.crt";

  public static final String TLS_KEY = "tls.key";
  public static final String TLS_CA = "ca.crt";

  /** The user's Kerberos Secret and the members' credentials Secret: the keytab. */
  public static final String KEYTAB = "keytab";

  public static final String KRB5_CONF = "krb5.conf";

  /** The settings in the configuration ConfigMap. */
  public static final String ZOO_CFG = "zoo.cfg";

  /** The JAAS section for client logins, in the configuration ConfigMap. */
  public static final String JAAS_CONF = "jaas.conf";

  /** Credentials Secret: the key and certificate of the servers of an adopted ensemble. */
  public static final String PREVIOUS_MEMBER_PEM = "previous-member.pem";

  public static final String PREVIOUS_CA = "previous-ca.pem";

  /** Credentials Secret: the previous CA and the operator's member CAs, for backup pods. */
  public static final String ALL_MEMBER_CAS = "all-member-cas.pem";

  /** Credentials Secret: the JAAS sections with the login of the servers of an adopted ensemble. */
  public static final String PREVIOUS_LOGIN = "previous-login.conf";

  /** Credentials Secret: the prefix of the keys with additional CAs of client certificates. */
  public static final String CLIENT_CA_PREFIX = "client-ca.";

  private ResourceKeys() {}
}
