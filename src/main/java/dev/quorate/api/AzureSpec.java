package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A container in Azure Blob Storage, used as backup storage. */
@ResourcePart
public record AzureSpec(
    @JsonPropertyDescription("Name of the storage account.")
        @Required
        @Size(min = 3, max = 63)
        @ValidationRule(
            value = "self.matches(r'^\\s*[a-z0-9]{3,24}\\s*$')",
            message =
                "azure.account: use only the name of the storage account, which has 3 to 24 lowercase letters and digits")
        @Change(Cost.NOTHING)
        String account,
    @JsonPropertyDescription("Name of an existing container in that account, without a path.")
        @Required
        @Size(min = 3, max = 63)
        @ValidationRule(
            value = "self.matches(r'^\\s*[a-z0-9]+(-[a-z0-9]+)*\\s*$')",
            message =
                "azure.container: use only lowercase letters, digits and single hyphens; put any directory in storage.path")
        @Change(Cost.NOTHING)
        String container,
    @JsonPropertyDescription(
            "URL of the account's Blob service, without the container, for example in a sovereign cloud. Default: https://<account>.blob.core.windows.net.")
        @Size(min = 1, max = 300)
        @ValidationRule(
            value = Cel.STORAGE_URL,
            message =
                "azure.endpoint: must be a URL without the container and without a SAS token, for example https://example.blob.core.usgovcloudapi.net")
        @Change(Cost.NOTHING)
        String endpoint,
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace with either AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN, and with ca.crt for an endpoint with a private CA. If unset, backups use the workload identity of their ServiceAccount.")
        @Size(min = 1, max = 253)
        @ValidationRule(
            value = Cel.STRIPPED_NAME,
            message = Cel.OBJECT_NAME_MESSAGE,
            optionalOldSelf = true)
        @Change(Cost.NOTHING)
        String secretName,
    @JsonPropertyDescription(
            "HTTP proxy for the requests to the storage and, for workload identity, to Microsoft Entra ID. If unset, the pods connect directly.")
        ProxySpec proxy) {}
