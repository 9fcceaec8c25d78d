package dev.faultline.output.support;

import dev.faultline.output.record.AtomicFileWriter;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.OutputFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file of the option {@code --junit-xml}. */
public record JUnitXmlFile(Path path, OutputFiles files) {
  /**
   * Checks early that the report can be written, and deletes any old one, so that a killed command
   * does not leave a stale or empty report.
   */
  public void prepare() throws IOException {
    try {
      AtomicFileWriter.tryOut(Files.exists(path) ? path.toRealPath() : path);
      files.clear(path, ChecksumComment.JUNIT_XML);
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(path, e);
    }
  }

  public void write(String xml) throws IOException {
    try {
      files.write(path, xml, ChecksumComment.JUNIT_XML);
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(path, e);
    }
  }
}
