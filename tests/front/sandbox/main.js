// Sets up the sandbox, loads the product's entry module, and offers the steps to visitor.py.

import { address, importModule } from "./network.js";
import * as stage from "./stage.js";
import { transcript } from "./transcript.js";
import * as user from "./user.js";

const { modules } = document.documentElement.dataset;

globalThis.sandbox = { address, importModule };
await import(`${modules}main.js`);
stage.watchStages((await import(`${modules}stage/stage_state.js`)).Desk);
user.trackListeners();

export const steps = { ...user, ...stage, transcript };
