package dev.faultline.check;

/** A check at the end of a run that also sees each fact during the run. */
public interface FactObservingValidation extends Validation, FactObserver {}
