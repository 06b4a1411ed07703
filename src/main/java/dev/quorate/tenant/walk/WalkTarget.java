package dev.quorate.tenant.walk;

import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.UserIdentities;
import java.util.function.Supplier;

/**
 * What a background update of a subtree's ACLs works from.
 *
 * @param currentNeighbors returns the paths that belong to other resources at the time of the call.
 *     A walk can take minutes, and must leave the subtree of a new resource alone.
 */
public record WalkTarget(
    DesiredSubtree tree,
    UserIdentities userIdentities,
    Supplier<DesiredSubtree.Neighbors> currentNeighbors) {}
