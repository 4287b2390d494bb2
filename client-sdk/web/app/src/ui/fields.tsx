import { Eye, EyeOff } from "lucide-react";
import { type ReactNode, useState } from "react";
import { FieldError, Input, Label, Text, TextArea, TextField, type TextFieldProps } from "react-aria-components";
import { useTexts } from "../page/language.js";
import { useSite } from "../page/site.js";
import { IconButton } from "./button.js";

interface FieldProps extends Omit<TextFieldProps, "className" | "children"> {
  readonly label: string;
  readonly hint?: ReactNode;
  /** What is wrong with the value. */
  readonly mistake?: string;
}

export function Field({ rows, ...props }: FieldProps & { /** For a text of several lines. */ rows?: number }): ReactNode {
  // A browser's spell checker may send the text to its maker.
  return (
    <Labelled spellCheck="false" autoComplete="off" {...props}>
      {rows ? <TextArea className="input" rows={rows} /> : <Input className="input" />}
    </Labelled>
  );
}

/** A field for the secret. Nothing corrects or capitalises what the person types. */
export function SecretField({ isNew = false, ...props }: FieldProps & { isNew?: boolean }): ReactNode {
  const t = useTexts().secretField;
  const [isShown, setIsShown] = useState(false);
  return (
    <>
      <NameOfSecret />
      <Labelled
        type={isShown ? "text" : "password"}
        autoComplete={isNew ? "new-password" : "current-password"}
        autoCorrect="off"
        spellCheck="false"
        {...props}
      >
        <div className="with-button">
          <Input className="input" autoCapitalize="none" />
          <IconButton icon={isShown ? EyeOff : Eye} label={isShown ? t.hide : t.show} onPress={() => setIsShown(!isShown)} />
        </div>
      </Labelled>
    </>
  );
}

/** A password manager keeps the secret under this name, apart from the login's password. So the name is the same in every language. */
function NameOfSecret(): ReactNode {
  return <input hidden readOnly name="username" autoComplete="username" value={`Secret of ${useSite().user?.name ?? ""}`} />;
}

function Labelled({ label, hint, mistake, children, ...props }: FieldProps & { children: ReactNode }): ReactNode {
  return (
    <TextField className="field" validationBehavior="aria" isInvalid={mistake !== undefined} {...props}>
      <Label>{label}</Label>
      {children}
      <div role="alert" hidden={mistake === undefined}>
        <FieldError className="mistake">{mistake}</FieldError>
      </div>
      {hint && (
        <Text slot="description" className="hint">
          {hint}
        </Text>
      )}
    </TextField>
  );
}

export function Checkbox(props: { isChecked: boolean; onChange: (isChecked: boolean) => void; children: ReactNode }): ReactNode {
  return (
    <label className="choice">
      <input type="checkbox" checked={props.isChecked} onChange={(event) => props.onChange(event.target.checked)} />
      <span>{props.children}</span>
    </label>
  );
}

/** A form that the browser never sends. */
export function Form({ onSubmit, onChange, children }: { onSubmit: () => void; onChange?: () => void; children: ReactNode }): ReactNode {
  return (
    <form
      className="stack"
      noValidate
      onChange={onChange}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      {children}
    </form>
  );
}
