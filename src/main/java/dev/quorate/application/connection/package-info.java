/** Whether an ensemble accepts a type of user, and what its application needs to connect. */
package dev.quorate.application.connection;
