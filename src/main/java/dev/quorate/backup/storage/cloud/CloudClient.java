package dev.quorate.backup.storage.cloud;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The API of Azure or Google Cloud. Each method makes one attempt, has no timeout, and throws an
 * {@link ErrorResponse} if the service refuses it. Checksums are MD5 digests in Base64.
 */
interface CloudClient {
  /** The most files that a page of a listing has. */
  int PAGE_SIZE = 1000;

  /**
   * A part of a listing.
   *
   * @param files the time of the last change of each file, by its key
   * @param date the Date header of the response
   * @param next the token for the next page; empty on the last one
   */
  record Page(Map<String, Instant> files, Optional<String> date, String next) {}

  /** Gets an access token, unless the client has a valid one or needs none. */
  void logIn() throws IOException, InterruptedException;

  void upload(String key, Path file, String checksum) throws IOException, InterruptedException;

  /** Returns whether the file exists. A missing container or bucket is an error. */
  boolean download(String key, Path target) throws IOException, InterruptedException;

  Optional<String> readChecksum(String key) throws IOException, InterruptedException;

  /**
   * Lists the files, but not the directories, that are directly below the prefix.
   *
   * @param token empty for the first page
   */
  Page list(String prefix, String token) throws IOException, InterruptedException;

  /** Deletes a file if it exists. A missing container or bucket is an error. */
  void delete(String key) throws IOException, InterruptedException;
}
