package dev.quorate.model.job;

import dev.quorate.model.kubernetes.ResourceKeys;
import java.util.List;
import java.util.regex.Pattern;

/** A cloud whose object storage Quorate uses through the vendor's own API. */
public enum CloudVendor {
  /** The hosts are those of the public cloud, its DNS zone endpoints, and the sovereign clouds. */
  AZURE(
      "azure",
      "Azure container",
      "[a-z0-9.-]+\\.blob\\.(core\\.(windows\\.net|usgovcloudapi\\.net|chinacloudapi\\.cn)|storage\\.azure\\.net)"),
  /** The hosts are the global one, the regional ones, and those of Private Service Connect. */
  GOOGLE("gcs", "GCS bucket", "storage(\\.[a-z0-9-]+\\.rep|-[a-z0-9]+\\.p)?\\.googleapis\\.com");

  /** The entry of a storage Secret with the key of an Azure storage account. */
  public static final String ACCOUNT_KEY = "AZURE_STORAGE_KEY";

  /** The entry with a shared access signature (SAS) for Azure. */
  public static final String SAS_TOKEN = "AZURE_STORAGE_SAS_TOKEN";

  /** The entry with the key of a Google service account. */
  public static final String SERVICE_ACCOUNT_KEY = "key.json";

  private final String field;
  private final String kind;
  private final Pattern hosts;

  CloudVendor(String field, String kind, String hosts) {
    this.field = field;
    this.kind = kind;
    this.hosts = Pattern.compile(hosts);
  }

  /** Returns the name of the vendor's section in {@code spec.storage}. */
  public String field() {
    return field;
  }

  /** Returns the name of a container or a bucket as messages show it. */
  public String describe(String name) {
    return kind + " " + name;
  }

  /** Whether the vendor itself serves the storage at this lowercase host name. */
  public boolean serves(String host) {
    return hosts.matcher(host).matches();
  }

  /** Returns the entries of the storage Secret that pods read. */
  public List<String> secretKeys() {
    return switch (this) {
      case AZURE -> List.of(ACCOUNT_KEY, SAS_TOKEN, ResourceKeys.TLS_CA);
      case GOOGLE -> List.of(SERVICE_ACCOUNT_KEY, ResourceKeys.TLS_CA);
    };
  }
}
