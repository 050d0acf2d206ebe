// Preact and htm, which the build unpacks from their WebJars. Preact's ES modules import each other by bare names, which
// takes an inline import map. Its UMD builds need none, so the content security policy can forbid all inline script.

import { takeBuilds } from './umd.js';
import '/kit/vendor/preact/preact.umd.js';
import '/kit/vendor/preact/hooks.umd.js';
import htm from '/kit/vendor/htm/htm.module.js';

/** @typedef {import('preact').ComponentChildren} View anything that can be rendered */

/**
 * @template T
 * @typedef {import('preact').RefObject<T>} Ref
 */

const [preact, hooks] = /** @type {[typeof import('preact'), typeof import('preact/hooks')]} */ (takeBuilds());

/** Builds elements from a template literal. Interpolated strings become text nodes and are never parsed as markup. */
export const html = htm.bind(preact.h);

export const { createContext, render } = preact;
export const { useCallback, useContext, useEffect, useId, useLayoutEffect, useMemo, useReducer, useRef, useState } = hooks;
