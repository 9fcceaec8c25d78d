package tally;

class TallyRules {
  boolean mustExecute(boolean isNew) {
    return isNew;
  }

  static final class NoDeduplication extends TallyRules {
    @Override boolean mustExecute(boolean isNew) {
      return true;
    }
  }
}
