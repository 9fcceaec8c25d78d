import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../../..');
export const JAVADOC = join(ROOT, 'target/apidocs');
export const GALLERY = join(ROOT, 'target/gallery');
export const SITE = join(ROOT, 'target/site');
