package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/**
 * Settings for migrating an external ensemble to new members and volumes ({@code
 * spec.migrateFrom}).
 */
@ResourcePart
public record MigrationSpec(
    @JsonPropertyDescription(
            "Server lines from the configuration of the source ensemble, for example"
                + " server.1=host:2888:3888;2181. The last server in this list leaves first.")
        @Required
        @Size(max = 9)
        @Change(Cost.MEMBERSHIP_CHANGE)
        List<String> servers,
    @JsonPropertyDescription(
            "How far the migration proceeds. Following: the members replicate the source"
                + " ensemble without a vote (use it to roll back, too). Moved: the members replace"
                + " the source servers as voters, one at a time. Default: Following.")
        @Change(Cost.MEMBERSHIP_CHANGE)
        MigrationGoal until) {}
