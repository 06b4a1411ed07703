/** What an application reads from its user's Secret to connect to an ensemble. */
package dev.quorate.application.connection;
