package dev.faultline.program.lockstep;

/** What a process waits for until the simulated disk has answered. */
public sealed interface DiskRequest {
  int process();

  /** A write to a segment of PostgreSQL's write-ahead log. */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  record WalWrite(int process, String segment, long offset, byte[] bytes) implements DiskRequest {}

  /** An {@code fsync} of the file or folder with a real inode number. */
  record FileSync(int process, long inode) implements DiskRequest {}
}
