package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A bucket in Google Cloud Storage, used as backup storage. */
@ResourcePart
public record GcsSpec(
    @JsonPropertyDescription("Name of an existing bucket, without gs:// and without a path.")
        @Required
        @Size(min = 3, max = 222)
        @ValidationRule(
            value = "self.matches(r'^\\s*[a-z0-9][a-z0-9._-]+[a-z0-9]\\s*$')",
            message =
                "gcs.bucket: use only lowercase letters, digits and . - _; omit gs:// and put any directory in storage.path")
        @Change(Cost.NOTHING)
        String bucket,
    @JsonPropertyDescription(
            "URL of the service, without the bucket, for example a regional endpoint. Default: https://storage.googleapis.com.")
        @Size(min = 1, max = 300)
        @ValidationRule(
            value = Cel.STORAGE_URL,
            message =
                "gcs.endpoint: must be a URL without the bucket, for example https://storage.europe-west3.rep.googleapis.com")
        @Change(Cost.NOTHING)
        String endpoint,
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace with a service account key in key.json, and with ca.crt for an endpoint with a private CA. If unset, backups use the workload identity of their ServiceAccount.")
        @Size(min = 1, max = 253)
        @ValidationRule(
            value = Cel.STRIPPED_NAME,
            message = Cel.OBJECT_NAME_MESSAGE,
            optionalOldSelf = true)
        @Change(Cost.NOTHING)
        String secretName,
    @JsonPropertyDescription(
            "HTTP proxy for the requests to the storage and, for a service account key, to Google's token service. If unset, the pods connect directly.")
        ProxySpec proxy) {}
