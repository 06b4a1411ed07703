/** What the controllers for users and znodes have in common. Start with {@link UserZnodeIndex}. */
package dev.quorate.tenant.shared;
