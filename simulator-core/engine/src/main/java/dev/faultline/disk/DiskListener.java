package dev.faultline.disk;

/** Is told what happens to the cells and journals of one disk. It cannot affect the run. */
public interface DiskListener {
  void written(String store);

  void syncRequested();

  /**
   * Called when a store loses its newest writes.
   *
   * @param isTorn whether the oldest of them is left damaged
   */
  void lost(String store, int writes, boolean isTorn);

  /** Called for any other loss or failure, with words that follow "the disk". */
  void failed(String how);
}
