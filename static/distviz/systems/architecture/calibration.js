// The calibration of an imported diagram.
// Experiments show it too, so it is defined with the results.

export { Calibration } from "../../results/trace_calibration.js";
