package dev.faultline.protocols.blocks;

/** How an operation on the file system ended. */
public enum FileOperationStatus {
  OK("it succeeded"),
  NOT_FOUND("the file does not exist"),
  ALREADY_EXISTS("the file exists"),
  LEASE_HELD("another writer has the lease"),
  LEASE_EXPIRED("the lease has expired, or the file was deleted"),
  TOO_FEW_DATA_NODES("too few data nodes are available for the pipeline");

  private final String description;

  FileOperationStatus(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
