// The stage of an architecture that the viewer may edit: the diagram is drawn, run and broken on
// one canvas. See stage/adapters.js.

import { adapt as adaptStage } from "./architecture.js";
import { withBlankRun } from "./workbench/documents.js";
import { WorkbenchInspector } from "./workbench/inspector.js";
import { WorkbenchLane } from "./workbench/lane.js";
import { StatusStrip } from "./workbench/status_strip.js";
import { Title } from "./workbench/title.js";
import { Workbench } from "./workbench/workbench.js";

export { Picture, fieldLabels, headline } from "./architecture.js";

export function adapt(kernel) {
  let diagram = null;
  return {
    ...adaptStage(kernel),
    prepare: (data) => {
      ({ diagram } = data);
      return withBlankRun(data);
    },
    attach: (desk, acting) => (desk.workbench = new Workbench(desk, acting, diagram)),
    panels: {
      Trail: Title,
      VerdictStrip: StatusStrip,
      Lane: WorkbenchLane,
      Inspector: WorkbenchInspector,
    },
  };
}
