package dev.faultline.campaign;

/** A seed, and the fingerprint that its run must have when it is repeated elsewhere. */
public record SeedFingerprint(long seed, long fingerprint) {}
